import { playChapter } from '../play-chapter.test-support.ts';
import { APPLICATION_CHAPTERS } from './chapters.ts';

for (const chapter of APPLICATION_CHAPTERS) playChapter(chapter);
