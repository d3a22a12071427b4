export function escapeXml(text: string): string {
  return toXmlCharacters(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

/** Serializes a node for use inside an `svg` element, which declares the namespace. */
export function svgTextOfNode(node: Node): string {
  const text = new XMLSerializer().serializeToString(node);
  return toXmlCharacters(text).replaceAll(/ xmlns="http:\/\/www\.w3\.org\/2000\/svg"(?=[^<>]*>)/g, '');
}

/** Replaces the characters that XML 1.0 forbids, even as references, with U+FFFD. */
export function toXmlCharacters(text: string): string {
  return text.replaceAll(/[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, '\uFFFD');
}
