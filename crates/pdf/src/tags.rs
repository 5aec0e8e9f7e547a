//! The logical structure of a document, which screen readers follow.

use krilla::tagging::{Identifier, Node, TagGroup, TagKind, TagTree};

#[derive(Clone, Copy)]
pub(crate) struct TagId(usize);

/// Each element with its parent, in reading order. An element has either content or children.
#[derive(Default)]
pub(crate) struct StructureTags(Vec<(Option<TagId>, TagGroup)>);

impl StructureTags {
    pub fn add_element(&mut self, parent: Option<TagId>, kind: impl Into<TagKind>) -> TagId {
        self.0.push((parent, TagGroup::new(kind)));
        TagId(self.0.len() - 1)
    }

    pub fn attach_content(&mut self, tag: TagId, content: Identifier) {
        if let Some((_, group)) = self.0.get_mut(tag.0) {
            // Most elements have one piece of content, and `push` would reserve four.
            group.children.reserve_exact(usize::from(group.children.is_empty()));
            group.push(content);
        }
    }

    pub fn into_tree(mut self) -> TagTree {
        // Children come after their parent, so popping from the end yields each element after all its children.
        let mut roots: Vec<Node> = Vec::new();
        while let Some((parent, mut group)) = self.0.pop() {
            if matches!(group.children.first(), Some(Node::Group(_))) {
                group.children.reverse();
            }
            match parent.and_then(|parent| self.0.get_mut(parent.0)) {
                Some((_, parent)) => parent.push(group),
                None => roots.push(group.into()),
            }
        }
        roots.reverse();
        roots.into()
    }
}
