//! The attribute that registers a command's handler (ADR 149).

use proc_macro::TokenStream;
use quote::quote;
use syn::{FnArg, ItemFn, ReturnType, parse_macro_input};

/// Turns `async fn wire_name(call: &Call, command: C) -> Result<C::Reply, ApiError>` into an implementation of `Handle<C, _>`.
/// Run it with `call.handle(command)`: the function's name is only for readers. The crate must declare a type `Handlers`.
#[proc_macro_attribute]
pub fn handler(_: TokenStream, item: TokenStream) -> TokenStream {
    let ItemFn { attrs, sig, block, .. } = parse_macro_input!(item as ItemFn);
    let inputs: Vec<_> = sig.inputs.iter().collect();
    let ([FnArg::Typed(call), FnArg::Typed(command)], ReturnType::Type(_, output)) = (inputs.as_slice(), &sig.output)
    else {
        return syn::Error::new_spanned(&sig, "a handler takes the call and the command, and returns a result")
            .into_compile_error()
            .into();
    };
    let (request, body) = (&command.ty, &block.stmts);
    quote! {
        impl ::engine_core::dispatch::Handle<#request, crate::Handlers> for ::engine_core::dispatch::Call {
            #(#attrs)*
            fn handle(&self, #command) -> ::std::pin::Pin<Box<dyn Future<Output = #output> + Send + '_>> {
                let #call = self;
                Box::pin(async move { #(#body)* })
            }
        }
    }
    .into()
}
