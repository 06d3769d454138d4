//! What a site tells about the look of its cards. This module isn't offered to other programs.

mod headings;
mod original;

use serde_json::Value;

pub(crate) use self::headings::Typeface;
pub use self::original::original;
use crate::colours::{self, Rgb};
pub use crate::name::without_legal_form;
use crate::{Manifest, Page, structured};

/// The points for the headings' font, for the kind of business and for the colours.
const FONT: u8 = 3;
const BUSINESS: u8 = 2;
const COLOURS: u8 = 1;
/// Most sites have a plain sans serif, so it says little.
const PLAIN_FONT: u8 = 1;
/// A plain font alone, or blue alone, doesn't make a site clean.
const CLEAN_MIN: u8 = 2;

/// The types of schema.org, by the ends of their names.
const BUSINESS_TYPES: [(Look, &str); 5] = [
    (
        Look::Poster,
        "BarOrPub Brewery NightClub FastFoodRestaurant ExerciseGym HealthClub SportsClub SportsTeam SportsOrganization \
         SportsActivityLocation TattooParlor MusicGroup AutomotiveBusiness AutoRepair AutoBodyShop AutoWash BikeStore \
         ConstructionBusiness Contractor Electrician Plumber HousePainter HVACBusiness Locksmith MovingCompany",
    ),
    (Look::Editorial, "BeautySalon HairSalon NailSalon BeautyBusiness ClothingStore JewelryStore ShoeStore ArtGallery"),
    (Look::Soft, "Bakery CafeOrCoffeeShop IceCreamShop ChildCare Preschool DaySpa Florist ToyStore PetStore Midwifery"),
    (Look::Classic, "Church PlaceOfWorship LegalService Attorney Notary Hotel LodgingBusiness BedAndBreakfast Winery"),
    (
        Look::Clean,
        "Dentist Physician MedicalBusiness MedicalClinic MedicalOrganization Pharmacy Optician Physiotherapy \
         SoftwareApplication AccountingService FinancialService InsuranceAgency",
    ),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Look {
    Poster,
    Editorial,
    Soft,
    Classic,
    Clean,
}

/// The look that suits a [refined](crate::site::refine) home page. `None` if nothing speaks for any.
pub fn suggest(home: &Page) -> Option<Look> {
    let font = home.typeface.map(|typeface| match typeface {
        Typeface::Heavy => (Look::Poster, FONT),
        Typeface::Fine => (Look::Editorial, FONT),
        Typeface::Round => (Look::Soft, FONT),
        Typeface::Serif => (Look::Classic, FONT),
        Typeface::Plain => (Look::Clean, PLAIN_FONT),
    });
    let business = of_business(&home.json_ld).map(|look| (look, BUSINESS));
    let palette = colours::of_site(std::slice::from_ref(home), &Manifest::default(), None);
    let palette: Vec<Rgb> = palette.iter().filter_map(|colour| colours::parse(colour)).collect();
    let font = font.filter(|(look, _)| !palette.first().is_some_and(|main| Shade::of(*main).clashes_with(*look)));
    let votes = [font, business, of_colours(&palette).map(|look| (look, COLOURS))];
    let points = |look: Look| votes.iter().flatten().filter(|vote| vote.0 == look).map(|vote| vote.1).sum::<u8>();
    let eligible =
        votes.iter().flatten().map(|vote| vote.0).filter(|look| *look != Look::Clean || points(*look) >= CLEAN_MIN);
    // of equals, the stronger kind of evidence wins
    eligible.rev().max_by_key(|look| (points(*look), *look != Look::Clean))
}

fn of_business(json_ld: &[Value]) -> Option<Look> {
    structured::types(json_ld).into_iter().find_map(|name| {
        let has_it = |(_, types): &&(Look, &str)| types.split_whitespace().any(|ending| name.ends_with(ending));
        BUSINESS_TYPES.iter().find(has_it).map(|(look, _)| *look)
    })
}

/// The main colour is the first.
fn of_colours(palette: &[Rgb]) -> Option<Look> {
    let shades: Vec<Shade> = palette.iter().copied().map(Shade::of).collect();
    let has = |shade: Shade| shades.contains(&shade);
    Some(match shades.first()? {
        Shade::Gold => Look::Classic,
        Shade::Black | Shade::Dark if has(Shade::Gold) => Look::Classic,
        Shade::Black if has(Shade::Hot) => Look::Poster,
        Shade::Hot => Look::Poster,
        Shade::Gentle | Shade::Pink => Look::Soft,
        Shade::Blue => Look::Clean,
        Shade::Black | Shade::Dark | Shade::Other => Look::Editorial,
    })
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Shade {
    Black,
    Dark,
    Gold,
    /// A strong red, orange or yellow.
    Hot,
    /// Muted or pale.
    Gentle,
    Pink,
    /// Or teal.
    Blue,
    Other,
}

impl Shade {
    fn of(colour: Rgb) -> Self {
        let [red, green, blue] = colour;
        let [hue, saturation, lightness, _] = csscolorparser::Color::from_rgba8(red, green, blue, 255).to_hsla();
        match hue {
            _ if !colours::is_colourful(colour) => Self::Black,
            _ if lightness < 0.25 => Self::Dark,
            35.0..52.0 if (0.35..0.75).contains(&saturation) && lightness < 0.7 => Self::Gold,
            // a strong yellow is light without being pale
            40.0..65.0 if saturation > 0.9 && lightness < 0.8 => Self::Hot,
            _ if saturation < 0.35 || lightness > 0.7 => Self::Gentle,
            ..65.0 | 345.0.. if saturation > 0.65 && lightness > 0.38 => Self::Hot,
            170.0..250.0 => Self::Blue,
            300.0..345.0 if lightness > 0.5 => Self::Pink,
            _ => Self::Other,
        }
    }

    /// Capitals don't make a sober site loud, and a serif doesn't make a bright one solemn.
    fn clashes_with(self, look: Look) -> bool {
        matches!((self, look), (Self::Dark | Self::Gentle, Look::Poster) | (Self::Hot | Self::Pink, Look::Classic))
    }
}
