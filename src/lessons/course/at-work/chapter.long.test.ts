import { playChapter } from '../play-chapter.test-support.ts';
import { atWork } from './chapter.ts';

playChapter(atWork);
