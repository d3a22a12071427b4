import { playChapter } from '../play-chapter.test-support.ts';
import { incidents } from './chapter.ts';

playChapter(incidents);
