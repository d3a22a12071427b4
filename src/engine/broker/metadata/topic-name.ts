/** The maximum length of a topic name (org.apache.kafka.common.internals.Topic). */
const MAX_NAME_LENGTH = 249;
const LEGAL = /^[a-zA-Z0-9._-]+$/;

/** Returns Kafka's error message for an invalid topic name, or null if the name is valid. */
export function validateTopicName(name: string): string | null {
  const prefix = 'Topic name is invalid: ';
  if (name === '') return `${prefix}the empty string is not allowed`;
  if (name === '.' || name === '..') return `${prefix}'${name}' is not allowed`;
  if (name.length > MAX_NAME_LENGTH)
    return `${prefix}the length of '${name}' is longer than the max allowed length ${MAX_NAME_LENGTH}`;
  if (!LEGAL.test(name))
    return `${prefix}'${name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'`;
  return null;
}

/** Returns whether a topic name can collide with a different one (Topic.hasCollisionChars). */
export function hasCollisionChars(name: string): boolean {
  return /[._]/.test(name);
}

/** Returns whether two topic names collide in metrics, where '.' becomes '_'. */
export function collides(a: string, b: string): boolean {
  return a.length === b.length && a.replace(/\./g, '_') === b.replace(/\./g, '_');
}
