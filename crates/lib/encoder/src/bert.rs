//! The forward pass of BERT (Devlin et al., 2019). RoBERTa differs only in where its positions start.

use std::collections::HashMap;

use ndarray::{Array1, Array2, Axis};
use serde::Deserialize;

use crate::weights::Weights;
use crate::{Error, Files, unusable};

#[derive(Debug, Deserialize)]
pub(crate) struct Config {
    model_type: String,
    pub hidden_size: usize,
    intermediate_size: usize,
    num_attention_heads: usize,
    num_hidden_layers: usize,
    layer_norm_eps: f32,
    #[serde(default)]
    pub label2id: HashMap<String, usize>,
}

#[derive(Debug)]
pub(crate) struct Bert {
    pub config: Config,
    pub weights: Weights,
    token_type: Array1<f32>,
    norm: LayerNorm,
    layers: Vec<Layer>,
}

impl Bert {
    pub(crate) fn load(files: &Files) -> Result<Self, Error> {
        let config: Config = serde_json::from_slice(&std::fs::read(&files.config)?)?;
        if !(1..=config.hidden_size).contains(&config.num_attention_heads) {
            return Err(unusable("attention heads"));
        }
        let mut weights = Weights::open(std::fs::File::open(&files.weights)?)?;
        let token_type = weights.row("embeddings.token_type_embeddings.weight", 0, config.hidden_size)?;
        let norm = LayerNorm::load(&mut weights, "embeddings", &config)?;
        let layers = (0..config.num_hidden_layers).map(|index| Layer::load(&mut weights, index, &config));
        let layers = layers.collect::<Result<_, _>>()?;
        Ok(Self { config, weights, token_type, norm, layers })
    }

    /// One row for each token.
    pub(crate) fn run(&mut self, tokens: &[u32]) -> Result<Array2<f32>, Error> {
        let width = self.config.hidden_size;
        let first_position = if self.config.model_type == "roberta" { 2 } else { 0 };
        let mut states = Array2::zeros((tokens.len(), width));
        for ((mut state, token), position) in states.rows_mut().into_iter().zip(tokens).zip(first_position..) {
            state += &self.weights.row("embeddings.word_embeddings.weight", *token as usize, width)?;
            state += &self.token_type;
            state += &self.weights.row("embeddings.position_embeddings.weight", position, width)?;
        }
        let head_width = width / self.config.num_attention_heads;
        Ok(self.layers.iter().fold(self.norm.apply(states), |states, layer| layer.apply(&states, head_width)))
    }
}

#[derive(Debug)]
struct Layer {
    query: Linear,
    key: Linear,
    value: Linear,
    attention_output: Linear,
    attention_norm: LayerNorm,
    intermediate: Linear,
    output: Linear,
    output_norm: LayerNorm,
}

impl Layer {
    fn load(weights: &mut Weights, index: usize, config: &Config) -> Result<Self, Error> {
        let name = |part: &str| format!("encoder.layer.{index}.{part}");
        let (width, wide) = (config.hidden_size, config.intermediate_size);
        Ok(Self {
            query: Linear::load(weights, &name("attention.self.query"), width, width)?,
            key: Linear::load(weights, &name("attention.self.key"), width, width)?,
            value: Linear::load(weights, &name("attention.self.value"), width, width)?,
            attention_output: Linear::load(weights, &name("attention.output.dense"), width, width)?,
            attention_norm: LayerNorm::load(weights, &name("attention.output"), config)?,
            intermediate: Linear::load(weights, &name("intermediate.dense"), width, wide)?,
            output: Linear::load(weights, &name("output.dense"), wide, width)?,
            output_norm: LayerNorm::load(weights, &name("output"), config)?,
        })
    }

    fn apply(&self, states: &Array2<f32>, head_width: usize) -> Array2<f32> {
        let attended = self.attention_output.apply(&self.attend(states, head_width));
        let states = self.attention_norm.apply(attended + states);
        let output = self.output.apply(&self.intermediate.apply(&states).mapv_into(gelu));
        self.output_norm.apply(output + &states)
    }

    fn attend(&self, states: &Array2<f32>, head_width: usize) -> Array2<f32> {
        let projected = [&self.query, &self.key, &self.value].map(|linear| linear.apply(states));
        let [queries, keys, values] = projected.each_ref().map(|all| all.axis_chunks_iter(Axis(1), head_width));
        let mut context = Array2::zeros(states.dim());
        let heads = context.axis_chunks_iter_mut(Axis(1), head_width);
        for (((mut head, query), key), value) in heads.zip(queries).zip(keys).zip(values) {
            head.assign(&softmax(query.dot(&key.t()) / (head_width as f32).sqrt()).dot(&value));
        }
        context
    }
}

#[derive(Debug)]
pub(crate) struct Linear {
    weight: Array2<f32>,
    bias: Array1<f32>,
}

impl Linear {
    pub(crate) fn load(weights: &mut Weights, name: &str, inputs: usize, outputs: usize) -> Result<Self, Error> {
        let weight = weights.matrix(&format!("{name}.weight"), outputs, inputs)?;
        Ok(Self { weight, bias: weights.vector(&format!("{name}.bias"), outputs)? })
    }

    pub(crate) fn apply(&self, rows: &Array2<f32>) -> Array2<f32> {
        rows.dot(&self.weight.t()) + &self.bias
    }
}

#[derive(Debug)]
struct LayerNorm {
    weight: Array1<f32>,
    bias: Array1<f32>,
    epsilon: f32,
}

impl LayerNorm {
    fn load(weights: &mut Weights, name: &str, config: &Config) -> Result<Self, Error> {
        let mut vector = |part: &str| weights.vector(&format!("{name}.LayerNorm.{part}"), config.hidden_size);
        Ok(Self { weight: vector("weight")?, bias: vector("bias")?, epsilon: config.layer_norm_eps })
    }

    fn apply(&self, mut rows: Array2<f32>) -> Array2<f32> {
        let width = rows.ncols() as f32;
        for mut row in rows.rows_mut() {
            row -= row.sum() / width;
            row /= (row.dot(&row) / width + self.epsilon).sqrt();
        }
        rows * &self.weight + &self.bias
    }
}

fn gelu(x: f32) -> f32 {
    0.5 * x * (1.0 + libm::erff(x / std::f32::consts::SQRT_2))
}

pub(crate) fn softmax(mut rows: Array2<f32>) -> Array2<f32> {
    for mut row in rows.rows_mut() {
        let largest = row.fold(f32::MIN, |largest, x| largest.max(*x));
        row.mapv_inplace(|x| (x - largest).exp());
        row /= row.sum();
    }
    rows
}
