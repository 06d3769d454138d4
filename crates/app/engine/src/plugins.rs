//! The commands for plug-ins. They are here because the list includes the recipes of automations.

use contract::automations::ListAutomationRecipes;
use contract::plugins::{
    AddCatalogue, AllowPlugin, BUILT_IN, CatalogueView, ConfigurePlugin, EnablePlugin, InstallPlugin, ListPlugins,
    PluginInstalled, PluginProblem, Plugins, RecipeView, RefreshCatalogues, RemoveCatalogue, RemovePlugin,
};
use contract::{ApiError, Origin, Tag};
use domain::Reject;
use engine_core::dispatch::{Call, handler};
use engine_core::plugins::stored::{self, Release};
use engine_core::plugins::{catalogues, install, organisation, refusal, setup, views};
use plugin_host::catalogue::public_key;

#[handler]
async fn list_plugins(call: &Call, _: ListPlugins) -> Result<Plugins, ApiError> {
    let mut list = Box::pin(views::list(&call.engine)).await?;
    let built_in = call.handle(ListAutomationRecipes {}).await?;
    list.recipes.extend(built_in.into_iter().map(|recipe| RecipeView {
        content: automation::file::export(&recipe.text),
        name: recipe.text.name,
        description: recipe.description,
        source: BUILT_IN.to_owned(),
    }));
    Ok(list)
}

#[handler]
async fn install_plugin(call: &Call, command: InstallPlugin) -> Result<PluginInstalled, ApiError> {
    Box::pin(install::install(&call.engine, command)).await
}

#[handler]
async fn remove_plugin(call: &Call, command: RemovePlugin) -> Result<(), ApiError> {
    let (engine, id) = (&call.engine, &command.plugin);
    let installed = stored::require(engine, id).await?;
    if engine.publisher().await.is_some() && organisation::find(engine, id).await?.is_some() {
        let sentence = engine.texts().catalogue.publisher_keeps(&installed.manifest.name);
        return Err(refusal(PluginProblem::NotAllowed, sentence));
    }
    setup::forget(engine, id).await?;
    stored::remove(engine, &installed).await
}

#[handler]
async fn enable_plugin(call: &Call, command: EnablePlugin) -> Result<(), ApiError> {
    let installed = stored::require(&call.engine, &command.plugin).await?;
    stored::save(&call.engine, &Release { enabled: command.enabled, ..installed }, None).await
}

#[handler]
async fn allow_plugin(call: &Call, command: AllowPlugin) -> Result<(), ApiError> {
    let (engine, id) = (&call.engine, &command.plugin);
    engine.require_team()?;
    if !organisation::may_manage(engine).await? {
        return Err(refusal(PluginProblem::NotAllowed, engine.texts().catalogue.admins_only()));
    }
    if Box::pin(organisation::switch(engine, id, command.allowed)).await? {
        return Ok(());
    }
    if !command.allowed {
        return Err(Reject::NotFound.into());
    }
    let Some(installed) = stored::find(engine, id).await? else {
        let install = InstallPlugin { plugin: Some(id.clone()), ..InstallPlugin::default() };
        return call.handle(install).await.map(drop);
    };
    Box::pin(organisation::allow(engine, &installed, &stored::package(engine, &installed).await?)).await
}

#[handler]
async fn configure_plugin(call: &Call, command: ConfigurePlugin) -> Result<(), ApiError> {
    Box::pin(setup::configure(&call.engine, command)).await
}

#[handler]
async fn add_catalogue(call: &Call, command: AddCatalogue) -> Result<CatalogueView, ApiError> {
    let t = call.engine.texts().catalogue;
    let url = catalogues::index_url(&command.url).ok_or_else(|| refusal(PluginProblem::Invalid, t.bad_url()))?;
    let key = public_key(&command.key).ok_or_else(|| refusal(PluginProblem::Invalid, t.bad_key()))?;
    Ok(catalogues::read(&call.engine, url, key.to_owned()).await?.view())
}

#[handler]
async fn remove_catalogue(call: &Call, command: RemoveCatalogue) -> Result<(), ApiError> {
    let url = catalogues::index_url(&command.url).unwrap_or_default();
    if catalogues::remove(&call.engine, &url).await? { Ok(()) } else { Err(Reject::NotFound.into()) }
}

#[handler]
async fn refresh_catalogues(call: &Call, _: RefreshCatalogues) -> Result<Plugins, ApiError> {
    let mut failure = None;
    for known in catalogues::all(&call.engine).await? {
        let read = catalogues::read(&call.engine, known.url, known.key).await;
        failure = failure.or(read.err());
    }
    let Some(failure) = failure else { return call.handle(ListPlugins {}).await };
    // the other catalogues may have changed
    call.engine.announce(&[Tag::Plugins], Origin::Shell);
    Err(failure)
}
