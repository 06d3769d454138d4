//! The macro behind `locale::texts!`, which is documented there.

use std::path::{Path, PathBuf};

use locale_source::{COMPLETE, ENGLISH, Kind, Message};
use proc_macro2::{Span, TokenStream};
use quote::{quote, quote_spanned};
use syn::parse::{Parse, ParseStream};
use syn::punctuated::Punctuated;
use syn::{Error, Ident, LitStr, Token};

mod keyword {
    syn::custom_keyword!(keyed);
}

/// `"prefix-": first, keyed second`
struct Input {
    prefix: String,
    features: Punctuated<Feature, Token![,]>,
}

struct Feature {
    keyed: bool,
    name: Ident,
}

impl Parse for Input {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let prefix = input.parse::<Option<LitStr>>()?.map(|prefix| prefix.value()).unwrap_or_default();
        input.parse::<Option<Token![:]>>()?;
        Ok(Self { prefix, features: Punctuated::parse_terminated(input)? })
    }
}

impl Parse for Feature {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        Ok(Self { keyed: input.parse::<Option<keyword::keyed>>()?.is_some(), name: input.parse()? })
    }
}

#[proc_macro]
pub fn texts(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let Input { prefix, features } = syn::parse_macro_input!(input);
    let Some((folder, languages)) = locales() else {
        return Error::new(Span::call_site(), "the folder `locales` can't be read").into_compile_error().into();
    };
    let fields: Vec<_> = features.iter().map(|feature| &feature.name).collect();
    let types: Vec<_> = features.iter().map(Feature::type_name).collect();
    let features = features.iter().map(|feature| feature.expand(&prefix, &folder, &languages));
    quote! {
        /// This crate's texts in one language.
        #[derive(Debug, Clone, Copy)]
        pub struct Texts {
            pub language: ::locale::Language,
            #(pub #fields: #types,)*
        }

        impl PartialEq for Texts {
            fn eq(&self, other: &Self) -> bool {
                self.language == other.language
            }
        }

        pub fn texts(language: ::locale::Language) -> &'static Texts {
            static ALL: ::locale::PerLanguage<Texts> = ::locale::PerLanguage::new();
            ALL.slot(language).get_or_init(|| Texts { language, #(#fields: #types(language),)* })
        }

        #(#features)*
    }
    .into()
}

/// The nearest folder `locales` at or above the calling crate, and its languages.
fn locales() -> Option<(PathBuf, Vec<String>)> {
    let package = PathBuf::from(std::env::var_os("CARGO_MANIFEST_DIR")?);
    let folder = package.ancestors().map(|parent| parent.join("locales")).find(|folder| folder.is_dir())?;
    let mut languages = locale_source::names_in(&folder).ok()?;
    languages.retain(|language| folder.join(language).is_dir());
    languages.sort_by_key(|language| language != ENGLISH);
    Some((folder, languages))
}

impl Feature {
    fn type_name(&self) -> Ident {
        let mut name = String::new();
        for word in self.name.to_string().split('_') {
            name.extend(word.chars().take(1).flat_map(char::to_uppercase).chain(word.chars().skip(1)));
        }
        Ident::new(&format!("{name}Texts"), self.name.span())
    }

    /// `languages` begins with English. A problem doesn't stop the expansion, so it is the only error that is shown.
    fn expand(&self, prefix: &str, folder: &Path, languages: &[String]) -> TokenStream {
        let file = format!("{prefix}{}.ftl", self.name.to_string().replace('_', "-"));
        let (mut messages, mut sources, mut errors) = (Vec::new(), Vec::new(), TokenStream::new());
        for language in languages {
            let (path, complete) = (folder.join(language).join(&file), COMPLETE.contains(&language.as_str()));
            let mut problems = Vec::new();
            match locale_source::read(&path) {
                Err(problem) => problems.push(problem),
                Ok(None) => problems.extend(complete.then(|| "the file is missing".to_owned())),
                Ok(Some(source)) => {
                    if language == ENGLISH {
                        messages = locale_source::read_english(&source, &mut problems);
                    } else {
                        let missing = locale_source::check_translation(&messages, &source, &mut problems);
                        problems.extend(missing.iter().filter(|_| complete).map(|id| format!("`{id}` is missing")));
                    }
                    // this also makes cargo rebuild the crate when the file changes
                    let path = path.to_string_lossy();
                    sources.push(quote!((#language, include_str!(#path))));
                }
            }
            let located = problems.iter().map(|problem| format!("locales/{language}/{file}: {problem}"));
            errors.extend(located.map(|problem| Error::new(self.name.span(), problem).into_compile_error()));
        }
        let (keyed, named): (Vec<_>, Vec<_>) = messages.iter().partition(|it| self.keyed && it.variables.is_empty());
        let keys = keyed.iter().map(|message| &message.id);
        let by_key = self.keyed.then_some(quote! {
            /// For a check at compile time of the keys that are passed to [`Self::get`].
            pub const fn has(key: &str) -> bool {
                ::locale::contains(&[#(#keys),*], key)
            }

            pub fn get(&self, key: &'static str) -> &'static str {
                Self::catalogue().text(self.0, key)
            }
        });
        let methods = named.into_iter().map(|message| method(message, self.name.span()));
        let name = self.type_name();
        quote! {
            #errors

            #[derive(Debug, Clone, Copy, PartialEq, Eq)]
            pub struct #name(::locale::Language);

            #[allow(clippy::style, clippy::too_many_arguments, reason = "names and arguments are the messages'")]
            impl #name {
                fn catalogue() -> &'static ::locale::Catalogue {
                    static CATALOGUE: ::locale::Catalogue = ::locale::Catalogue::new(#file, &[#(#sources),*]);
                    &CATALOGUE
                }

                /// Every feature's texts in the same language.
                pub fn root(&self) -> &'static Texts {
                    texts(self.0)
                }

                #by_key
                #(#methods)*
            }
        }
    }
}

/// With the caller's `span`, the compiler reports a message that no code uses.
fn method(message: &Message, span: Span) -> TokenStream {
    let id = &message.id;
    let span = if message.is_included { Span::call_site() } else { span };
    let name = Ident::new_raw(&id.replace('-', "_"), span);
    if message.variables.is_empty() {
        return quote_spanned!(span=> pub fn #name(&self) -> &'static str { Self::catalogue().text(self.0, #id) });
    }
    let arguments = message.variables.iter().map(|variable| {
        let (key, name) = (&variable.name, Ident::new_raw(&variable.name.replace('-', "_"), Span::call_site()));
        let (kind, value) = match variable.kind {
            Kind::String => (quote!(&str), quote!(String(#name))),
            Kind::Boolean => (quote!(bool), quote!(Boolean(#name))),
            Kind::Number => (quote!(impl ::locale::Number), quote!(Number(#name.to_f64()))),
            Kind::Digits => (quote!(impl ::locale::Number), quote!(Digits(#name.to_f64()))),
        };
        (quote!(#name: #kind), quote!((#key, ::locale::Value::#value)))
    });
    let (parameters, values): (Vec<_>, Vec<_>) = arguments.unzip();
    quote_spanned!(span=> pub fn #name(&self, #(#parameters),*) -> String { Self::catalogue().format(self.0, #id, &[#(#values),*]) })
}
