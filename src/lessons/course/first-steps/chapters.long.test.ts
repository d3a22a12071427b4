import { playChapter } from '../play-chapter.test-support.ts';
import { FIRST_STEPS_CHAPTERS } from './chapters.ts';

for (const chapter of FIRST_STEPS_CHAPTERS) playChapter(chapter);
