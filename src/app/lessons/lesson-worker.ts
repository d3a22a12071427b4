import { serveCalls } from '../workers/serve-calls.ts';

serveCalls(import('./lesson-service.ts').then(({ lessonService }) => lessonService()));
