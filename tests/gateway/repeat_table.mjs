// What each route of the gateway that is not a GET answers to the repeat of a successful request (repeats.mjs):
//
//   same      the first answer again
//   known     a success that differs from the first, such as a count of 0
//   CODE      that refusal
//
// No repeat adds anything. A route for which that makes no sense is `exempt`, with the reason.
const secret = (what) => ({ exempt: `its answer is a secret that the gateway does not keep, so a repeat makes another. ${what}` });

export const repeatTable = {
  runJobs: { exempt: 'each run does what is due, which the tests of the jobs check' },
  sendPeerMessage: ['message_replayed'],

  logInStaff: ['login_refused'],
  enrolStaff: ['invitation_unknown'],
  enterDemo: secret('It is only a session'),
  endSession: ['session_invalid'],
  changePassword: { exempt: 'a repeat names the former password, so it is refused and counts as a wrong guess' },
  inviteStaff: ['same'],
  resetStaff: ['same'],
  setStaffRoles: ['same'],
  disableStaff: ['same'],

  noteCase: ['same'],
  closeCase: ['case_closed'],
  approveCase: ['case_closed'],
  openOwnCase: ['same'],
  forwardCase: ['same'],
  replyToCase: ['case_closed'],
  answerCase: ['same', 'case_closed'],

  beginLogin: ['known'],
  logIn: ['login_refused'],
  logOut: ['token_invalid'],
  createLoginTicket: secret('It only logs in'),
  cosign: ['same'],
  previewClaim: ['same'],
  createClaimCode: secret('It replaces the first'),
  changeMe: ['same', 'known'],
  previewGroup: ['same'],
  createUser: ['same'],
  changeUser: ['same', 'known'],
  setPhone: ['same'],
  askRebinding: ['same'],
  cancelRebinding: ['known'],
  rebindLogin: ['same'],
  makeSupportCode: secret('It only identifies its holder'),

  findPerson: { exempt: 'it only reads, and the person is told of each read' },
  hideGroupName: ['same'],
  recordWithdrawal: ['same'],
  freezePerson: ['account_frozen'],
  suspendPerson: ['same'],
  reinstatePerson: ['same'],

  startPooling: ['same', 'known'],
  endPooling: ['same'],
  storeAssignments: ['same'],
  reportAssignments: ['same'],

  createTicket: secret('A card has one link, whichever ticket is used'),
  previewLink: ['same'],
  createLink: ['same'],
  endLink: ['same'],
  disputeRide: ['same'],
  previewUserLink: ['same'],
  createUserLink: ['same'],
  endUserLink: ['same'],
  disputeUserRide: ['same'],
  endLinks: ['same', 'known'],

  reportRides: ['same', 'known'],
  acceptDelivery: ['same', 'known', 'preview_changed'],
  withdrawDelivery: ['same', 'known'],
  uploadPart: ['same'],
  finishUpload: ['same'],
  discardUpload: ['same'],
  setAlias: ['same'],
  setStation: ['same'],
  reportSample: ['same'],
  tryVerdict: ['same', 'known'],

  giveGrants: ['same', 'known'],
  requestCampaign: ['same'],
  stopCampaign: ['same'],
  checkIn: ['same'],

  reserve: ['same'],
  confirm: ['same'],
  release: ['same'],
  refund: ['same'],
  publishOffer: ['same'],
  changeOffer: ['same'],
  setOfferDetails: { exempt: 'it replaces all details, so a repeat only renews their time' },
  storeOfferDetails: ['same'],
  takePhotoDown: ['same'],
  addCoupons: ['same', 'known'],
  withdrawCoupons: ['known'],
};
