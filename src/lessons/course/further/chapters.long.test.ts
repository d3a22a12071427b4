import { playChapter } from '../play-chapter.test-support.ts';
import { FURTHER_CHAPTERS } from './chapters.ts';

for (const chapter of FURTHER_CHAPTERS) playChapter(chapter);
