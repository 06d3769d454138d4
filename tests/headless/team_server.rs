//! The team server that the other tests use.

use std::sync::Arc;

use testkit::{TeamServer, until_is};

use crate::teams::{Laptop, PATIENCE};

#[test]
fn a_dropped_server_leaves_no_background_job_running() {
    let Some(server) = TeamServer::start() else { return };
    // every background job holds the clock
    let clock = Arc::downgrade(&server.clock);
    Laptop::new("Ada", &server).registers(&server);
    drop(server);
    until_is("the number of references to its clock", &0, PATIENCE, || clock.strong_count());
}
