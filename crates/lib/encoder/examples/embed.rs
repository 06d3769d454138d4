//! Writes the vector of each line of standard input. The argument is the embedding model's folder.

use std::error::Error;
use std::io::Write as _;
use std::path::PathBuf;

use encoder::{Embedder, Files};

fn main() -> Result<(), Box<dyn Error>> {
    let folder = PathBuf::from(std::env::args_os().nth(1).ok_or("name the model's folder")?);
    let [config, tokenizer, weights] =
        ["config.json", "tokenizer.json", "model.safetensors"].map(|name| folder.join(name));
    let mut model = Embedder::load(&Files { config, tokenizer, weights })?;
    for line in std::io::stdin().lines() {
        std::io::stdout().write_all(&model.embed(&line?)?.to_bytes())?;
    }
    Ok(std::io::stdout().flush()?)
}
