import { playChapter } from '../play-chapter.test-support.ts';
import { OPERATIONS_CHAPTERS } from './chapters.ts';

for (const chapter of OPERATIONS_CHAPTERS) playChapter(chapter);
