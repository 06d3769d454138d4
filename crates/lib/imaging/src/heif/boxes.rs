//! The boxes and big-endian numbers of an ISO base media file (ISO/IEC 14496-12).

/// More boxes, items or extents than this are in no photo.
pub(super) const COUNT_MAX: usize = 20_000;

/// The bytes that are left to read. Every method returns `None` at their end.
#[derive(Debug, Clone, Copy)]
pub(super) struct Reader<'a>(pub &'a [u8]);

/// The type of a box, and its content.
pub(super) type Named<'a> = (&'a [u8], Reader<'a>);

impl<'a> Reader<'a> {
    pub fn bytes(&mut self, count: usize) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(count)?;
        self.0 = rest;
        Some(taken)
    }

    /// A number of `count` bytes.
    pub fn number(&mut self, count: usize) -> Option<usize> {
        let add = |number: usize, byte: &u8| number.checked_mul(256)?.checked_add(usize::from(*byte));
        self.bytes(count)?.iter().try_fold(0, add)
    }

    pub fn u32(&mut self) -> Option<u32> {
        Some(u32::from_be_bytes(self.bytes(4)?.try_into().ok()?))
    }

    /// A number that says how many entries follow.
    pub fn count(&mut self, bytes: usize) -> Option<usize> {
        self.number(bytes).filter(|count| *count <= COUNT_MAX)
    }

    /// The version and flags of a full box.
    pub fn version(&mut self) -> Option<(usize, usize)> {
        Some((self.number(1)?, self.number(3)?))
    }

    /// The boxes up to the first one that is incomplete. Phones append data of their own to a file.
    pub fn boxes(mut self) -> impl Iterator<Item = Named<'a>> {
        let next = move || {
            let (size, kind) = (self.number(4)?, self.bytes(4)?);
            let length = match size {
                0 => self.0.len(),
                1 => self.number(8)?.checked_sub(16)?,
                size => size.checked_sub(8)?,
            };
            Some((kind, Reader(self.bytes(length)?)))
        };
        std::iter::from_fn(next).take(COUNT_MAX)
    }

    pub fn child(self, wanted: &[u8]) -> Option<Self> {
        self.boxes().find(|(kind, _)| *kind == wanted).map(|(_, content)| content)
    }
}
