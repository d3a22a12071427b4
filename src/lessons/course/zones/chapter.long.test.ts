import { playChapter } from '../play-chapter.test-support.ts';
import { zones } from './chapter.ts';

playChapter(zones);
