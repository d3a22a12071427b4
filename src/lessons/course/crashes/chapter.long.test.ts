import { playChapter } from '../play-chapter.test-support.ts';
import { crashes } from './chapter.ts';

playChapter(crashes);
