import { expect, test } from 'vitest';
import pinned from './lesson-fingerprints.json';
import { lessonFingerprints } from './lesson-fingerprints.ts';

test('a released lesson keeps its fingerprint, so another run, goal or answer needs a new id', () => {
  expect(lessonFingerprints()).toMatchObject(pinned);
});

test('every lesson has a pinned fingerprint (npm run update adds new ones)', () => {
  expect(Object.keys(lessonFingerprints()).filter((key) => !(key in pinned))).toEqual([]);
});
