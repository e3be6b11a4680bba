//! Methods that remain for compatibility: those that return their error as text, and those that have a newer name.

use crate::erased::AnyProtocol;
use crate::erased::cluster::Cluster;
use crate::erased::handlers::ErasedProtocol;
use crate::protocol::liars::ByzantineConfig;
use crate::protocol::{ProtocolInfo, Setup};
use crate::protocols::zab::{History, Index, Txn, Txns, Zxid};

impl AnyProtocol {
    /// Like [`Self::try_configure`], but returns the error as text.
    pub fn configure(&self, setup: &Setup<'_>) -> Result<(), String> {
        self.try_configure(setup).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_cluster`], but returns the error as text.
    pub fn cluster(&self, setup: &Setup<'_>) -> Result<Box<dyn Cluster>, String> {
        self.try_cluster(setup).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_handlers`], but returns the error as text.
    pub fn handlers(&self, setup: &Setup<'_>) -> Result<Box<dyn ErasedProtocol>, String> {
        self.try_handlers(setup).map_err(|error| error.to_string())
    }

    /// The former name of [`Self::tolerates_byzantine_faults`].
    pub fn tolerates_liars(&self) -> bool {
        self.tolerates_byzantine_faults()
    }

    /// The former name of [`Self::tolerated_byzantine_nodes`].
    pub fn tolerated_liars(&self, nodes: usize) -> usize {
        self.tolerated_byzantine_nodes(nodes)
    }
}

impl ByzantineConfig {
    /// Like [`Self::try_read`], but returns the error as text.
    pub fn read(setup: &Setup<'_>) -> Result<Self, String> {
        Self::try_read(setup).map_err(|error| error.to_string())
    }
}

impl History {
    /// The former name of [`Self::last_index_up_to`].
    pub fn place_of(&self, zxid: Zxid) -> Index {
        self.last_index_up_to(zxid)
    }

    /// The former name of [`Self::after`].
    pub fn behind(&self, index: Index) -> Txns {
        self.after(index)
    }

    /// The former name of [`Self::replace_after`].
    pub fn replace_behind(&mut self, index: Index, txns: &[Txn]) {
        self.replace_after(index, txns);
    }
}

impl ProtocolInfo {
    /// The former name of [`Self::tolerates_byzantine_faults`].
    pub fn tolerates_liars(&self) -> bool {
        self.tolerates_byzantine_faults()
    }

    /// The former name of [`Self::tolerated_byzantine_nodes`].
    pub fn tolerated_liars(&self, nodes: usize) -> usize {
        self.tolerated_byzantine_nodes(nodes)
    }

    /// The former name of [`Self::allows_byzantine_nodes`].
    pub const fn allows_liars(&self) -> bool {
        self.allows_byzantine_nodes()
    }
}

impl Setup<'_> {
    /// The former name of [`Self::has_byzantine_nodes`].
    pub fn has_liars(&self) -> bool {
        self.has_byzantine_nodes()
    }
}
