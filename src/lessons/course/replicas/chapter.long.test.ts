import { playChapter } from '../play-chapter.test-support.ts';
import { replicas } from './chapter.ts';

playChapter(replicas);
