//! The interface between the core and JavaScript. The npm package's shell makes `conflux({...})` of
//! it.

mod connection;
mod journals;
#[cfg(feature = "memory-room")]
pub mod memory_room;
mod node;
mod status;

pub use self::connection::CoreConnection;
pub use self::node::CoreNode;

/// Less code for a page to download than the standard library's allocator.
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();
