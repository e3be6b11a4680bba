//! Parses and evaluates the client commands that change a variable: `x = 5`, `x + 1`, `x - 1` and `x * 2`.

/// A command that changes one variable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assignment<'a> {
    pub name: &'a str,
    pub operator: char,
    pub operand: i64,
}

impl<'a> Assignment<'a> {
    /// Parses a command. `x += 1` and `x = x + 1` mean `x + 1`. Returns `None` if the text is not an assignment.
    pub fn parse(text: &'a str) -> Option<Assignment<'a>> {
        let (name, mut operator, mut operand) = split(text)?;
        if operator != '=' {
            // `x + 1` or `x += 1`
            operand = operand.strip_prefix('=').unwrap_or(operand);
        } else if let Some((inner_name, inner_operator, inner_operand)) = split(operand)
            && inner_name == name
            && inner_operator != '='
        {
            // `x = x + 1`
            operator = inner_operator;
            operand = inner_operand;
        }
        Some(Assignment { name, operator, operand: operand.trim().parse().ok()? })
    }

    /// Returns whether `text` looks like an assignment but cannot be executed, as `x = 2.5` and `x / 2` do.
    pub fn is_malformed(text: &str) -> bool {
        let with_known_operators = text.replace(['/', '%', '^', '×', '÷', '−'], "*");
        let Some((_, operator, operand)) = split(&with_known_operators) else { return false };
        let is_numeric = operand.contains(char::is_numeric) && !operand.contains(char::is_alphabetic);
        (operator == '=' || is_numeric) && Assignment::parse(text).is_none()
    }

    /// Returns the new value of the variable, saturating on overflow.
    pub fn apply(self, value: i64) -> i64 {
        match self.operator {
            '+' => value.saturating_add(self.operand),
            '-' => value.saturating_sub(self.operand),
            '*' => value.saturating_mul(self.operand),
            _ => self.operand,
        }
    }
}

/// Returns whether `name` can be the name of a variable.
pub fn is_variable(name: &str) -> bool {
    name.starts_with(char::is_alphabetic) && name.chars().all(char::is_alphanumeric)
}

/// Splits `text` into a variable name, the operator after it, and the rest.
fn split(text: &str) -> Option<(&str, char, &str)> {
    let offset = text.find(['=', '+', '-', '*'])?;
    let name = text[..offset].trim();
    is_variable(name).then(|| (name, char::from(text.as_bytes()[offset]), &text[offset + 1..]))
}
