import { pluralize } from '../../projection/words-en.ts';

/** English strings for the learners who share a browser, and for their saved work. */
export const learnersEn = {
  unnamed: 'Unnamed learner',
  whose: (learner: string) => `Work of ${learner}`,
  whoseWithUnnamed: (learner: string) => `Work of ${learner}, with earlier work that has no name`,
  whoseUnnamed: 'Work of an unnamed learner',
  notYou: 'Not you?',
  addName: 'Add your name',
  correctName: 'Correct your name',
  switchTitle: 'Open your own work',
  switchHint: 'Each learner in this browser has separate work. This is no login: anyone here can open any of it.',
  inThisBrowser: 'Learners in this browser',
  openMine: 'Open my work',
  name: 'Your name',
  number: 'Student number',
  addNameHint:
    'All unnamed work in this browser gets your name. If some of it is not yours, cancel and press “Not you?”.',
  correctNameHint: (learner: string) =>
    `All work of ${learner} gets this name and number. If you are someone else, cancel and press “Not you?”.`,
  saveName: 'Save',
  opensExisting: (learner: string) => `This opens the work of ${learner}.`,
  joinsExisting: (learner: string) => `This work will be joined with that of ${learner}, which cannot be undone.`,
  claimsUnnamed: 'Copying or saving the link puts your name on all unnamed work in this browser.',
  alsoUnnamed: 'This browser also has work without a name, which is left out.',
  itIsMine: 'That work is mine',
  reallyClaim: (learner: string) => `Give all unnamed work in this browser to ${learner}? This cannot be undone.`,
  exportHint: 'The file holds your results, unfinished tasks, code, cases and courses.',
  whoseFile: 'This file has no name in it. Whose work is it?',
  importedFor: (learner: string) => `Imported the work of ${learner}, which is now open.`,
  unreadable: (count: number) =>
    `This version cannot read ${pluralize(count, 'piece')} of your saved work. Hand in leaves that out, but your progress file keeps it.`,
  rightThisTime: 'Correct this time',
  firstAnswer: (answer: string) => `Your first answer: ${answer}`,
};
