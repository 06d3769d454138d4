pub mod texts;

use contract::import::Columns;

/// Another column may write its dates in another order: that is found out anew.
pub fn choose_date(columns: &mut Columns, at: Option<u32>) {
    (columns.date, columns.order) = (at, None);
}

#[cfg(test)]
mod tests {
    use contract::import::DateOrder;

    use super::*;

    #[test]
    fn another_column_of_dates_brings_its_own_order() {
        let mut columns = Columns { date: Some(1), order: Some(DateOrder::DayFirst), ..Columns::default() };
        choose_date(&mut columns, Some(2));
        assert_eq!(columns, Columns { date: Some(2), ..Columns::default() });
    }
}
