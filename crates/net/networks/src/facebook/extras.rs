//! A video's cover and captions. Meta documents both edges only for a finished video, so they follow the post.

use egress::Multipart;

use crate::adapter::MediaHelp;
use crate::error::CallError;
use crate::extras::Extra;
use crate::meta::node;
use crate::platform::Client;
use crate::wire;

/// Facebook's locales whose country isn't the language's code in capitals.
const LOCALES: &str = "af_ZA am_ET as_IN be_BY bn_IN br_FR bs_BA ca_ES co_FR cs_CZ cy_GB da_DK el_GR en_US et_EE eu_ES \
    fa_IR fy_NL ga_IE gl_ES gn_PY gu_IN ha_NG he_IL hi_IN hy_AM ja_JP jv_ID ka_GE kk_KZ km_KH kn_IN ko_KR ku_TR ky_KG \
    lo_LA ml_IN mr_IN ms_MY my_MM nb_NO ne_NP nn_NO or_IN pa_IN ps_AF pt_BR si_LK sl_SI sq_AL sr_RS sv_SE sw_KE ta_IN \
    te_IN tg_TJ tl_PH uk_UA ur_PK vi_VN zh_CN zu_ZA";

fn locale(language: &str) -> String {
    let language = if language == "no" { "nb" } else { language };
    let listed = LOCALES.split(' ').find(|locale| locale.split('_').next() == Some(language));
    listed.map_or_else(|| format!("{language}_{}", language.to_uppercase()), str::to_owned)
}

pub(super) async fn add(api: &Client<'_>, video: &str, extra: &Extra, help: &MediaHelp<'_>) -> Result<(), CallError> {
    let (edge, form, bytes) = match (extra, &help.cover, &help.captions) {
        (Extra::Cover, Some(cover), _) => {
            let name = format!("cover.{}", cover.kind.extension());
            let form = Multipart::new().file("source", name, cover.kind.mime(), cover.bytes.clone());
            ("thumbnails", form.text("is_preferred", "true"), cover.bytes.len())
        }
        (Extra::Captions { language }, _, Some(srt)) => {
            // Facebook reads the language from the file's name
            let name = format!("captions.{}.srt", locale(language));
            let form = Multipart::new().file("captions_file", name, "application/octet-stream", srt.clone());
            ("captions", form.text("default_locale", locale(language)), srt.len())
        }
        _ => return Err(api.refusal("The file is missing.")),
    };
    let answer =
        api.json(api.post(&node(api, video, edge)).multipart(form).timeout(wire::upload_timeout(bytes))).await?;
    if answer.get("success") == Some(&false.into()) {
        Err(api.refusal("Facebook didn't accept the file."))
    } else {
        Ok(())
    }
}
