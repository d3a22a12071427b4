/** Why a lesson or the Script panel rejects a command. */
export const rejectionsEn = {
  stillWatching: 'This part of the run belongs to the lesson. You can act once it has ended.',
  notInTask: 'This task does not allow that action.',
  notYet: 'Choose your prediction first. Then it is your turn.',
  beforeStart: 'The script starts later than this. Select a step first.',
  beforeTask: 'A solution starts after the last step.',
  notAllowed: 'Your task does not allow that action.',
  full: 'The lesson has no room for this change.',
};
