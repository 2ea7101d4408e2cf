import { and, assign, not, or, type SnapshotFrom, setup } from 'xstate';

export interface ReviewEvent {
  type: 'Create' | 'Submit' | 'Edit' | 'Approve' | 'Reject' | 'Publish' | 'Close';
  user: { name: string; role: 'guest' | 'editor' | 'admin' };
}

interface Context {
  author: string;
  approvals: string[];
  rejections: number;
}

export type Review = SnapshotFrom<typeof machine>;

export const machine = setup({
  types: { context: {} as Context, events: {} as ReviewEvent },
  guards: {
    isAuthor: ({ context, event }) => event.user.name === context.author,
    isAdmin: ({ event }) => event.user.role === 'admin',
    isReviewer: ({ context, event }) => event.user.role !== 'guest' && event.user.name !== context.author,
    hasApproved: ({ context, event }) => context.approvals.includes(event.user.name),
  },
  actions: {
    setAuthor: assign({ author: ({ event }) => event.user.name }),
    addApproval: assign({ approvals: ({ context, event }) => [...context.approvals, event.user.name] }),
    clearApprovals: assign({ approvals: [] }),
    countRejection: assign({ rejections: ({ context }) => context.rejections + 1 }),
  },
}).createMachine({
  id: 'review',
  context: { author: '', approvals: [], rejections: 0 },
  initial: 'empty',
  on: { Close: { guard: or(['isAuthor', 'isAdmin']), target: '.closed' } },
  states: {
    empty: { on: { Create: { target: 'draft', actions: 'setAuthor' } } },
    draft: {
      entry: 'clearApprovals',
      always: { guard: ({ context }) => context.rejections >= 3, target: 'closed' },
      on: { Submit: { guard: 'isAuthor', target: 'inReview' } },
    },
    inReview: {
      always: { guard: ({ context }) => context.approvals.length >= 2, target: 'approved' },
      on: {
        Approve: { guard: and(['isReviewer', not('hasApproved')]), actions: 'addApproval' },
        Reject: { guard: 'isReviewer', target: 'draft', actions: 'countRejection' },
        Edit: { guard: 'isAuthor', target: 'draft' },
      },
    },
    approved: {
      on: {
        Publish: { guard: 'isAdmin', target: 'published' },
        Edit: { guard: 'isAuthor', target: 'draft' },
      },
    },
    published: { type: 'final' },
    closed: { type: 'final' },
  },
});
