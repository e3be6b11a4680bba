//! The output of a [`DeliveryRule`](super::DeliveryRule).

use crate::protocol::pseudocode::{Operands, TypedRule};
use crate::protocol::{Command, Context, Protocol};

/// A sink for deliveries and for reports of pseudocode rules. Any `FnMut(Command)` is an outlet that discards the
/// reports.
pub trait Outlet {
    /// Delivers `command` at the next index.
    fn deliver(&mut self, command: Command);
    /// See [`Context::report`].
    fn report<const N: usize>(&mut self, _rule: TypedRule<N>, _operands: impl Operands<N>) {}
    /// See [`Context::is_reporting`].
    fn is_reporting(&self) -> bool {
        false
    }
}

impl<F: FnMut(Command)> Outlet for F {
    fn deliver(&mut self, command: Command) {
        self(command);
    }
}

/// An outlet that forwards to the context of a running node.
pub(super) struct ContextOutlet<'a, 'c, P: Protocol> {
    /// The number of deliveries so far.
    pub delivered: &'a mut u64,
    pub ctx: &'a mut Context<'c, P>,
}

impl<P: Protocol> Outlet for ContextOutlet<'_, '_, P> {
    fn deliver(&mut self, command: Command) {
        *self.delivered += 1;
        self.ctx.deliver(*self.delivered, command);
    }

    fn report<const N: usize>(&mut self, rule: TypedRule<N>, operands: impl Operands<N>) {
        self.ctx.report(rule, operands);
    }

    fn is_reporting(&self) -> bool {
        self.ctx.is_reporting()
    }
}
