//! What a HEIF file (ISO/IEC 23008-12) says about its primary image: size, tiles, transforms, colours and transparency.

use std::collections::BTreeMap;

use image::metadata::Orientation;
use moxcms::ColorProfile;

use super::boxes::{COUNT_MAX, Named, Reader};
use crate::{Error, FILE_MAX, PIXELS_MAX, Problem, Rect, SIDE_MAX};

const ALPHA: [&[u8]; 2] = [b"urn:mpeg:mpegB:cicp:systems:auxiliary:alpha", b"urn:mpeg:hevc:2015:auxid:1"];
/// Code points of ITU-T H.273.
const PRIMARIES_BT2020: usize = 9;
const PRIMARIES_P3: usize = 12;
const TRANSFER_PQ: usize = 16;

#[derive(Default)]
struct Item<'a> {
    kind: &'a [u8],
    /// `None` if a piece is outside the file.
    extents: Option<Vec<&'a [u8]>>,
    /// Each property, and the bytes of the file that assign it to this item.
    properties: Vec<(Named<'a>, &'a [u8])>,
}

struct Reference<'a> {
    kind: &'a [u8],
    from: usize,
    to: Vec<usize>,
}

pub(super) struct Container<'a> {
    primary: usize,
    items: BTreeMap<usize, Item<'a>>,
    references: Vec<Reference<'a>>,
    pub is_sequence: bool,
}

/// An image of the file. Its size is within the limits.
pub(super) struct Picture<'a> {
    id: usize,
    /// Before the transforms.
    pub size: (u32, u32),
    pub transforms: Vec<Transform>,
    pub colour: Colour<'a>,
}

pub(super) enum Transform {
    Crop(Aperture),
    Orient(Orientation),
}

/// A size, and the offset of its centre from the image's centre.
pub(super) struct Aperture([f64; 4]);

#[derive(Default, Clone, Copy)]
pub(super) struct Colour<'a> {
    icc: Option<&'a [u8]>,
    pub codes: Option<ColourCodes>,
}

/// The colour space by the code points of ITU-T H.273.
#[derive(Clone, Copy)]
pub(super) struct ColourCodes {
    primaries: usize,
    transfer: usize,
    pub matrix: usize,
    pub full_range: bool,
}

/// The coded pieces of an image, row by row. An image that isn't a grid is one tile.
pub(super) struct Tiles<'a> {
    pub codec: Codec<'a>,
    pub columns: u32,
    pub size: (u32, u32),
    pub data: Vec<Vec<u8>>,
}

pub(super) enum Codec<'a> {
    /// With the configuration record of each tile.
    Hevc(Vec<Reader<'a>>),
    Av1,
}

impl<'a> Container<'a> {
    pub fn read(file: &'a [u8]) -> Result<Self, Error> {
        let is_sequence = Reader(file).child(b"moov").is_some();
        let problem = if is_sequence { Problem::Unsupported } else { Problem::Damaged };
        Self::parse(file, is_sequence).ok_or(problem.into())
    }

    fn parse(file: &'a [u8], is_sequence: bool) -> Option<Self> {
        let mut meta = Reader(file).child(b"meta")?;
        meta.version()?;
        let mut primary = meta.child(b"pitm")?;
        let (version, _) = primary.version()?;
        let primary = primary.number(wide_if(version > 0))?;
        let mut container = Self { primary, items: BTreeMap::new(), references: Vec::new(), is_sequence };
        container.read_kinds(meta.child(b"iinf")?)?;
        container.read_locations(meta.child(b"iloc")?, file, meta.child(b"idat"))?;
        container.read_properties(meta.child(b"iprp")?)?;
        if let Some(references) = meta.child(b"iref") {
            container.read_references(references)?;
        }
        Some(container)
    }

    fn read_kinds(&mut self, mut list: Reader<'a>) -> Option<()> {
        let (version, _) = list.version()?;
        list.number(wide_if(version > 0))?;
        for (_, mut entry) in list.boxes() {
            let (version, _) = entry.version()?;
            let id = entry.number(wide_if(version > 2))?;
            entry.bytes(2)?;
            self.items.insert(id, Item { kind: entry.bytes(4)?, ..Item::default() });
        }
        Some(())
    }

    fn read_locations(&mut self, mut list: Reader<'a>, file: &'a [u8], inline: Option<Reader<'a>>) -> Option<()> {
        let (version, _) = list.version()?;
        let sizes = list.number(2)?;
        let [offset_size, length_size, base_size, index_size] = [12, 8, 4, 0].map(|shift| (sizes >> shift) & 15);
        let mut left = COUNT_MAX;
        for _ in 0..list.count(wide_if(version > 1))? {
            let id = list.number(wide_if(version > 1))?;
            let source = match if version > 0 { list.number(2)? & 15 } else { 0 } {
                0 => Some(file),
                1 => inline.map(|inline| inline.0),
                _ => None,
            };
            list.bytes(2)?;
            let (base, count) = (list.number(base_size)?, list.number(2)?);
            left = left.checked_sub(count)?;
            let mut extents = Vec::new();
            for _ in 0..count {
                list.bytes(if version > 0 { index_size } else { 0 })?;
                let (offset, length) = (list.number(offset_size)?, list.number(length_size)?);
                let rest = source.and_then(|source| source.get(base.checked_add(offset)?..));
                extents.push(if length == 0 { rest } else { rest.and_then(|rest| rest.get(..length)) });
            }
            if let Some(item) = self.items.get_mut(&id) {
                item.extents = extents.into_iter().collect();
            }
        }
        Some(())
    }

    fn read_properties(&mut self, parent: Reader<'a>) -> Option<()> {
        let properties: Vec<Named<'a>> = parent.child(b"ipco")?.boxes().collect();
        let mut left = COUNT_MAX * 4;
        for (_, mut list) in parent.boxes().filter(|(kind, _)| *kind == b"ipma") {
            let (version, flags) = list.version()?;
            let (size, mask) = if flags & 1 == 1 { (2, 0x7fff) } else { (1, 0x7f) };
            for _ in 0..list.count(4)? {
                let (id, count) = (list.number(wide_if(version > 0))?, list.number(1)?);
                left = left.checked_sub(count)?;
                for entry in list.bytes(count * size)?.chunks(size) {
                    let index = (Reader(entry).number(size)? & mask).checked_sub(1);
                    if let (Some(item), Some(index)) = (self.items.get_mut(&id), index) {
                        item.properties.push((*properties.get(index)?, entry));
                    }
                }
            }
        }
        Some(())
    }

    fn read_references(&mut self, mut list: Reader<'a>) -> Option<()> {
        let size = wide_if(list.version()?.0 > 0);
        let mut left = COUNT_MAX * 4;
        for (kind, mut entry) in list.boxes() {
            let (from, count) = (entry.number(size)?, entry.number(2)?);
            left = left.checked_sub(count)?;
            let to = (0..count).map(|_| entry.number(size)).collect::<Option<_>>()?;
            self.references.push(Reference { kind, from, to });
        }
        Some(())
    }

    fn properties(&self, id: usize) -> impl Iterator<Item = Named<'a>> {
        self.items.get(&id).into_iter().flat_map(|item| &item.properties).map(|(property, _)| *property)
    }

    fn property(&self, id: usize, wanted: &[u8]) -> Option<Reader<'a>> {
        self.properties(id).find(|(kind, _)| *kind == wanted).map(|(_, content)| content)
    }

    fn kind(&self, id: usize) -> &'a [u8] {
        self.items.get(&id).map(|item| item.kind).unwrap_or_default()
    }

    /// The item's data, if it is complete and at most `most` bytes long.
    fn data(&self, id: usize, most: usize) -> Option<Vec<u8>> {
        let extents = self.items.get(&id)?.extents.as_ref()?;
        let length = extents.iter().try_fold(0_usize, |sum, extent| sum.checked_add(extent.len()))?;
        (length <= most).then(|| extents.concat())
    }

    fn targets(&self, wanted: &[u8], id: usize) -> &[usize] {
        let found = self.references.iter().find(|reference| reference.kind == wanted && reference.from == id);
        found.map(|reference| reference.to.as_slice()).unwrap_or_default()
    }

    /// The items that have a reference of this kind to the primary image.
    fn attached(&self, wanted: &'static [u8]) -> impl Iterator<Item = usize> {
        let found = self.references.iter().filter(move |one| one.kind == wanted && one.to.contains(&self.primary));
        found.map(|reference| reference.from)
    }

    fn size(&self, id: usize) -> Result<(u32, u32), Error> {
        let size = self.property(id, b"ispe").and_then(|mut size| {
            size.version()?;
            Some((size.u32()?, size.u32()?))
        });
        match size.ok_or(Problem::Damaged)? {
            (0, _) | (_, 0) => Err(Problem::Damaged.into()),
            (width, height) if u64::from(width) * u64::from(height) > PIXELS_MAX => Err(Problem::ManyPixels.into()),
            (width, height) if width.max(height) > SIDE_MAX => Err(Problem::TooLarge.into()),
            size => Ok(size),
        }
    }

    pub fn primary(&self) -> Result<Picture<'a>, Error> {
        // a converter may decode every image of the file
        for id in self.items.keys().filter(|id| self.property(**id, b"ispe").is_some()) {
            self.size(*id)?;
        }
        let picture = self.picture(self.primary)?;
        if picture.colour.codes.is_some_and(|codes| codes.transfer == TRANSFER_PQ) {
            // without tone mapping it would come out grey
            return Err(Error { problem: Problem::Unsupported, detail: Some("HDR with the PQ curve".to_owned()) });
        }
        Ok(picture)
    }

    /// The transparency of the primary image, and whether its colours are multiplied by it.
    pub fn alpha(&self) -> Result<Option<(Picture<'a>, bool)>, Error> {
        let is_alpha = |id: &usize| {
            let name = self.property(*id, b"auxC").and_then(|kind| kind.0.get(4..)?.split(|byte| *byte == 0).next());
            name.is_some_and(|name| ALPHA.contains(&name))
        };
        let Some(id) = self.attached(b"auxl").find(is_alpha) else { return Ok(None) };
        Ok(Some((self.picture(id)?, self.targets(b"prem", self.primary).contains(&id))))
    }

    fn picture(&self, id: usize) -> Result<Picture<'a>, Error> {
        let is_transform = |(kind, _): &Named<'a>| matches!(*kind, b"irot" | b"imir" | b"clap");
        let transforms: Option<Vec<_>> = self.properties(id).filter(is_transform).map(transform).collect();
        // each of the three kinds may occur once
        let transforms = transforms.filter(|all| all.len() <= 3).ok_or(Problem::Damaged)?;
        let mut colour = Colour::default();
        // a grid may leave its colours to its tiles
        let sources = self.targets(b"dimg", id).first().copied().into_iter().chain([id]);
        for (_, property) in sources.flat_map(|id| self.properties(id)).filter(|(kind, _)| *kind == b"colr") {
            colour.read(property).ok_or(Problem::Damaged)?;
        }
        Ok(Picture { id, size: self.size(id)?, transforms, colour })
    }

    /// `None` for an image that is neither coded in HEVC or AV1 nor a grid of such images.
    pub fn tiles(&self, picture: &Picture<'_>) -> Result<Option<Tiles<'a>>, Error> {
        let (ids, (columns, rows)) = match self.kind(picture.id) {
            b"grid" => (self.targets(b"dimg", picture.id).to_vec(), self.grid(picture).ok_or(Problem::Damaged)?),
            _ => (vec![picture.id], (1, 1)),
        };
        let first = *ids.first().ok_or(Problem::Damaged)?;
        let codec = match self.kind(first) {
            b"av01" => Codec::Av1,
            b"hvc1" => {
                let records: Option<Vec<_>> = ids.iter().map(|id| self.property(*id, b"hvcC")).collect();
                Codec::Hevc(records.ok_or(Problem::Damaged)?)
            }
            _ => return Ok(None),
        };
        let size = self.size(first)?;
        // the last column and the last row may overhang, and nothing else
        let needed = (picture.size.0.div_ceil(size.0), picture.size.1.div_ceil(size.1));
        if needed != (columns, rows) || u32::try_from(ids.len()) != Ok(columns * rows) {
            return Err(Problem::Damaged.into());
        }
        let (mut data, mut left) = (Vec::new(), FILE_MAX);
        for id in ids {
            let tile = self.data(id, left).ok_or(Problem::Damaged)?;
            left -= tile.len();
            data.push(tile);
        }
        Ok(Some(Tiles { codec, columns, size, data }))
    }

    /// Columns and rows.
    fn grid(&self, picture: &Picture<'_>) -> Option<(u32, u32)> {
        match self.data(picture.id, 12)?.as_slice() {
            [_, _, rows, columns, ..] => Some((u32::from(*columns) + 1, u32::from(*rows) + 1)),
            _ => None,
        }
    }

    /// From the TIFF header on.
    pub fn exif(&self) -> Option<Vec<u8>> {
        let data = self.data(self.attached(b"cdsc").find(|id| self.kind(*id) == b"Exif")?, FILE_MAX)?;
        let mut data = Reader(&data);
        let skipped = data.number(4)?;
        data.0.get(skipped..).map(<[u8]>::to_vec)
    }

    /// A copy of `file`, which this was read from, in which no image is rotated or mirrored.
    pub fn unturned(&self, file: &[u8]) -> Vec<u8> {
        let mut copy = file.to_vec();
        for ((kind, content), assignment) in self.items.values().flat_map(|item| &item.properties) {
            // an angle of 0 is no rotation, and property 0 is no property
            let cleared = match *kind {
                b"irot" => content.0,
                b"imir" => *assignment,
                _ => continue,
            };
            let at = cleared.as_ptr().addr().wrapping_sub(file.as_ptr().addr());
            if let Some(bytes) = copy.get_mut(at..).and_then(|rest| rest.get_mut(..cleared.len())) {
                bytes.fill(0);
            }
        }
        copy
    }
}

/// The bytes of an id or a count, which later versions of a box widen.
const fn wide_if(wide: bool) -> usize {
    if wide { 4 } else { 2 }
}

fn transform((kind, mut content): Named<'_>) -> Option<Transform> {
    use Orientation::{FlipHorizontal, FlipVertical, NoTransforms, Rotate90, Rotate180, Rotate270};
    let choices: &[Orientation] = match kind {
        // the file counts anticlockwise
        b"irot" => &[NoTransforms, Rotate270, Rotate180, Rotate90],
        b"imir" => &[FlipVertical, FlipHorizontal],
        _ => {
            let mut fraction = || Some(f64::from(content.u32()?.cast_signed()) / f64::from(content.u32()?));
            return Some(Transform::Crop(Aperture([fraction()?, fraction()?, fraction()?, fraction()?])));
        }
    };
    choices.get(content.number(1)? % choices.len()).copied().map(Transform::Orient)
}

impl Aperture {
    /// `None` if it isn't inside an image of this size.
    pub fn within(&self, width: u32, height: u32) -> Option<Rect> {
        let span = |whole: u32, length: f64, offset: f64| {
            let (whole, length) = (f64::from(whole), length.round());
            let start = ((whole - length) / 2.0 + offset).floor().max(0.0);
            (length >= 1.0 && start + length <= whole).then_some((start as u32, length as u32))
        };
        let [across, down, right, below] = self.0;
        let ((left, width), (top, height)) = (span(width, across, right)?, span(height, down, below)?);
        Some(Rect { left, top, width, height })
    }
}

impl<'a> Colour<'a> {
    fn read(&mut self, mut property: Reader<'a>) -> Option<()> {
        match property.bytes(4)? {
            b"prof" | b"rICC" => self.icc = Some(property.0),
            b"nclx" => {
                let (primaries, transfer, matrix) = (property.number(2)?, property.number(2)?, property.number(2)?);
                self.codes = Some(ColourCodes { primaries, transfer, matrix, full_range: property.number(1)? >= 128 });
            }
            _ => {}
        }
        Some(())
    }

    /// The ICC profile; `None` for sRGB.
    pub fn profile(&self) -> Option<Vec<u8>> {
        match (self.icc, self.codes.map(|codes| codes.primaries)) {
            (Some(icc), _) => Some(icc.to_vec()),
            (None, Some(PRIMARIES_P3)) => ColorProfile::new_display_p3().encode().ok(),
            (None, Some(PRIMARIES_BT2020)) => ColorProfile::new_bt2020().encode().ok(),
            (None, _) => None,
        }
    }
}
