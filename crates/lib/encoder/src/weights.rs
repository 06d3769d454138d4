//! Reads 32-bit tensors from a safetensors file: eight bytes with the header's length, the header as JSON, then the data.
//!
//! The `safetensors` crate wants the whole file in memory. Most of a file is its vocabulary, of which a text needs a few rows.

use std::collections::HashMap;
use std::io::{Read, Seek, SeekFrom};

use ndarray::{Array1, Array2};
use serde::Deserialize;

use crate::{Error, unusable};

const HEADER_BYTES_MAX: u64 = 1 << 20;
const FLOAT_BYTES: usize = 4;

/// The defaults let the header's `__metadata__` entry pass.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Tensor {
    dtype: String,
    shape: Vec<usize>,
    data_offsets: (u64, u64),
}

#[derive(Debug)]
pub(crate) struct Weights<R = std::fs::File> {
    file: R,
    tensors: HashMap<String, Tensor>,
    data_start: u64,
}

impl<R: Read + Seek> Weights<R> {
    pub(crate) fn open(mut file: R) -> Result<Self, Error> {
        let mut length = [0; 8];
        file.read_exact(&mut length)?;
        let mut header = Vec::new();
        file.by_ref().take(u64::from_le_bytes(length).min(HEADER_BYTES_MAX)).read_to_end(&mut header)?;
        let mut tensors: HashMap<String, Tensor> = serde_json::from_slice(&header)?;
        let data_start = file.stream_position()?;
        let data_bytes = file.seek(SeekFrom::End(0))?.saturating_sub(data_start);
        tensors.retain(|_, Tensor { dtype, shape, data_offsets: (start, end) }| {
            let bytes = shape.iter().fold(FLOAT_BYTES as u64, |bytes, size| bytes.saturating_mul(*size as u64));
            dtype == "F32" && *end <= data_bytes && start.checked_add(bytes) == Some(*end)
        });
        Ok(Self { file, tensors, data_start })
    }

    pub(crate) fn vector(&mut self, name: &str, length: usize) -> Result<Array1<f32>, Error> {
        self.read(name, |shape| shape == [length], 0, length).map(Array1::from)
    }

    pub(crate) fn matrix(&mut self, name: &str, rows: usize, columns: usize) -> Result<Array2<f32>, Error> {
        let values = self.read(name, |shape| shape == [rows, columns], 0, rows.saturating_mul(columns))?;
        Array2::from_shape_vec((rows, columns), values).map_err(|_| unusable(name))
    }

    pub(crate) fn row(&mut self, name: &str, row: usize, columns: usize) -> Result<Array1<f32>, Error> {
        let fits = |shape: &[usize]| matches!(*shape, [rows, width] if row < rows && width == columns);
        self.read(name, fits, row.saturating_mul(columns), columns).map(Array1::from)
    }

    fn read(
        &mut self,
        name: &str,
        fits: impl Fn(&[usize]) -> bool,
        skip: usize,
        count: usize,
    ) -> Result<Vec<f32>, Error> {
        // a classifier's file has the encoder under this prefix
        let tensor = self.tensors.get(name).or_else(|| self.tensors.get(&format!("roberta.{name}")));
        let tensor = tensor.filter(|tensor| fits(&tensor.shape)).ok_or_else(|| unusable(name))?;
        self.file.seek(SeekFrom::Start(self.data_start + tensor.data_offsets.0 + (skip * FLOAT_BYTES) as u64))?;
        let mut bytes = vec![0; count * FLOAT_BYTES];
        self.file.read_exact(&mut bytes)?;
        Ok(bytes.as_chunks().0.iter().copied().map(f32::from_le_bytes).collect())
    }
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    fn file(rows: usize, end: u64) -> Vec<u8> {
        let header = format!(r#"{{"w":{{"dtype":"F32","shape":[{rows},2],"data_offsets":[0,{end}]}}}}"#);
        let data = [1.0, 2.0, 3.0, 4.0].map(f32::to_le_bytes).concat();
        [&(header.len() as u64).to_le_bytes(), header.as_bytes(), &data].concat()
    }

    #[test]
    fn a_row_is_read_only_within_its_tensor() {
        let mut weights = Weights::open(Cursor::new(file(2, 16))).unwrap();
        assert_eq!(weights.row("w", 1, 2).unwrap().to_vec(), [3.0, 4.0]);
        assert!(weights.row("w", 2, 2).is_err() && weights.matrix("w", 1, 4).is_err());
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
        #[test]
        fn a_cut_file_or_a_false_size_is_an_error(cut in 0..file(2, 16).len(), rows in 3..usize::MAX) {
            let read = |bytes: &[u8], rows| Weights::open(Cursor::new(bytes))?.matrix("w", rows, 2);
            prop_assert!(read(&file(2, 16)[..cut], 2).is_err());
            prop_assert!(read(&file(rows, (rows as u64).wrapping_mul(8)), rows).is_err());
        }
    }
}
