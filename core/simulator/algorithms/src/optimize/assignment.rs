//! The assignment problem: assign each row to a distinct column, at minimum total cost.
//!
//! Uses the Hungarian method with shortest augmenting paths and potentials: Kuhn (1955), Munkres
//! (1957), in the form of Jonker and Volgenant, *A Shortest Augmenting Path Algorithm* (1987). It
//! takes cubic time and uses only integers. To maximise, negate the costs. Forbidden pairs are not
//! supported directly; give them a cost above any possible total.

/// Returns the column assigned to each row, and the minimum total cost. There must be at least as
/// many columns as rows, and each cost times the number of rows must fit in 62 bits.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::assignment::assign;
/// let cost = [[4, 1, 3], [2, 0, 5], [3, 2, 2]].map(Vec::from);
/// assert_eq!(assign(&cost), (vec![1, 0, 2], 5));
/// ```
///
/// # Panics
///
/// Panics if there are more rows than columns.
pub fn assign(cost: &[Vec<i64>]) -> (Vec<usize>, i64) {
    let columns = cost.first().map_or(0, Vec::len);
    assert!(cost.len() <= columns || cost.is_empty(), "every row needs a column of its own");

    // Invariant: cost[row][column] >= row_price[row] + column_price[column], with equality for
    // assigned pairs.
    let mut row_price = vec![0; cost.len()];
    let mut column_price = vec![0; columns];
    let mut row_of: Vec<Option<usize>> = vec![None; columns];
    for new_row in 0..cost.len() {
        // Run Dijkstra's algorithm on the reduced costs, from the new row to the nearest free
        // column.
        let mut distance = vec![i64::MAX; columns];
        let mut predecessor: Vec<Option<usize>> = vec![None; columns];
        let mut settled = vec![false; columns];
        let mut row = new_row;
        let mut row_distance = 0;
        let mut last_column = None;
        let free_column = loop {
            for column in (0..columns).filter(|&column| !settled[column]) {
                let path_length =
                    row_distance + cost[row][column] - row_price[row] - column_price[column];
                if path_length < distance[column] {
                    distance[column] = path_length;
                    predecessor[column] = last_column;
                }
            }

            let nearest = (0..columns)
                .filter(|&column| !settled[column])
                .min_by_key(|&column| distance[column]);
            let column =
                nearest.expect("some column is free, as there are at least as many as rows");
            settled[column] = true;
            row_distance = distance[column];
            last_column = Some(column);
            match row_of[column] {
                Some(owner) => row = owner,
                None => break column,
            }
        };

        // The new prices keep the invariant, and make it an equality along the path.
        row_price[new_row] += row_distance;
        for column in (0..columns).filter(|&column| settled[column]) {
            if let Some(owner) = row_of[column] {
                row_price[owner] += row_distance - distance[column];
            }
            column_price[column] -= row_distance - distance[column];
        }

        // Augment: shift the assignments along the path back to the new row.
        let mut column = free_column;
        while let Some(previous) = predecessor[column] {
            row_of[column] = row_of[previous];
            column = previous;
        }
        row_of[column] = Some(new_row);
    }

    let mut chosen = vec![0; cost.len()];
    for (column, row) in row_of.iter().enumerate() {
        if let Some(row) = *row {
            chosen[row] = column;
        }
    }
    let total = chosen.iter().enumerate().map(|(row, &column)| cost[row][column]).sum();
    (chosen, total)
}
