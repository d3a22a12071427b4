import pinned from '../src/testing/released/lesson-fingerprints.json' with { type: 'json' };
import { lessonFingerprints } from '../src/testing/released/lesson-fingerprints.ts';
import { writeJson } from './write-json.ts';

/** Pins the fingerprints of new lessons. It never changes or removes one, because learners' results carry them. */
await writeJson(
  'src/testing/released/lesson-fingerprints.json',
  JSON.stringify({ ...lessonFingerprints(), ...pinned }, null, 2),
);
