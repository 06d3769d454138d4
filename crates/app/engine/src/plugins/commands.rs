use contract::automations::ListAutomationRecipes;
use contract::plugins::{
    AddCatalogue, AllowPlugin, BUILT_IN, CatalogueView, ConfigurePlugin, EnablePlugin, InstallPlugin, ListPlugins,
    PluginInstalled, PluginProblem, Plugins, RecipeView, RefreshCatalogues, RemoveCatalogue, RemovePlugin,
};
use contract::{ApiError, Origin, Tag};
use domain::Reject;
use plugin_host::catalogue::public_key;

use super::stored::{self, Release};
use super::{catalogues, install, organisation, refusal, setup, views};
use crate::dispatch::{Call, Handle};

impl Handle<ListPlugins> for Call {
    async fn handle(&self, _: ListPlugins) -> Result<Plugins, ApiError> {
        let mut list = Box::pin(views::list(&self.engine)).await?;
        let built_in = Box::pin(self.handle(ListAutomationRecipes {})).await?;
        list.recipes.extend(built_in.into_iter().map(|recipe| RecipeView {
            content: automation::file::export(&recipe.text),
            name: recipe.text.name,
            description: recipe.description,
            source: BUILT_IN.to_owned(),
        }));
        Ok(list)
    }
}

impl Handle<InstallPlugin> for Call {
    async fn handle(&self, command: InstallPlugin) -> Result<PluginInstalled, ApiError> {
        Box::pin(install::install(&self.engine, command)).await
    }
}

impl Handle<RemovePlugin> for Call {
    async fn handle(&self, command: RemovePlugin) -> Result<(), ApiError> {
        let (engine, id) = (&self.engine, &command.plugin);
        let installed = stored::require(engine, id).await?;
        if engine.publisher().await.is_some() && organisation::find(engine, id).await?.is_some() {
            let sentence = engine.texts().catalogue.publisher_keeps(&installed.manifest.name);
            return Err(refusal(PluginProblem::NotAllowed, sentence));
        }
        setup::forget(engine, id).await?;
        stored::remove(engine, &installed).await
    }
}

impl Handle<EnablePlugin> for Call {
    async fn handle(&self, command: EnablePlugin) -> Result<(), ApiError> {
        let installed = stored::require(&self.engine, &command.plugin).await?;
        stored::save(&self.engine, &Release { enabled: command.enabled, ..installed }, None).await
    }
}

impl Handle<AllowPlugin> for Call {
    async fn handle(&self, command: AllowPlugin) -> Result<(), ApiError> {
        let (engine, id) = (&self.engine, &command.plugin);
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
            return self.handle(install).await.map(drop);
        };
        Box::pin(organisation::allow(engine, &installed, &stored::package(engine, &installed).await?)).await
    }
}

impl Handle<ConfigurePlugin> for Call {
    async fn handle(&self, command: ConfigurePlugin) -> Result<(), ApiError> {
        Box::pin(setup::configure(&self.engine, command)).await
    }
}

impl Handle<AddCatalogue> for Call {
    async fn handle(&self, command: AddCatalogue) -> Result<CatalogueView, ApiError> {
        let t = self.engine.texts().catalogue;
        let url = catalogues::index_url(&command.url).ok_or_else(|| refusal(PluginProblem::Invalid, t.bad_url()))?;
        let key = public_key(&command.key).ok_or_else(|| refusal(PluginProblem::Invalid, t.bad_key()))?;
        Ok(catalogues::read(&self.engine, url, key.to_owned()).await?.view())
    }
}

impl Handle<RemoveCatalogue> for Call {
    async fn handle(&self, command: RemoveCatalogue) -> Result<(), ApiError> {
        let url = catalogues::index_url(&command.url).unwrap_or_default();
        if catalogues::remove(&self.engine, &url).await? { Ok(()) } else { Err(Reject::NotFound.into()) }
    }
}

impl Handle<RefreshCatalogues> for Call {
    async fn handle(&self, _: RefreshCatalogues) -> Result<Plugins, ApiError> {
        let mut failure = None;
        for known in catalogues::all(&self.engine).await? {
            let read = catalogues::read(&self.engine, known.url, known.key).await;
            failure = failure.or(read.err());
        }
        let Some(failure) = failure else { return self.handle(ListPlugins {}).await };
        // the other catalogues may have changed
        self.engine.announce(&[Tag::Plugins], Origin::Shell);
        Err(failure)
    }
}
