//! The program's state, with a summary of the overdue deliveries.

use contract::ApiError;
use contract::overdue::ListOverdue;
use contract::status::{GetProgram, Program};
use engine_core::dispatch::{Call, handler};

#[handler]
async fn get_program(call: &Call, _: GetProgram) -> Result<Program, ApiError> {
    let mut program = engine_core::program::status(call).await?;
    // the window can't start without this reply, so an error only leaves the summary out
    program.overdue = call.run(ListOverdue {}).await.ok().map(|overdue| overdue.summary());
    Ok(program)
}
