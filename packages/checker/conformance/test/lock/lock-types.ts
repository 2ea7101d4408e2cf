export interface Lock {
  readonly actions: {
    readonly Ask: { readonly c: 'alice' | 'bob' | 'carol' };
    readonly Grant: { readonly c: 'alice' | 'bob' | 'carol' };
    readonly Release: { readonly c: 'alice' | 'bob' | 'carol' };
    readonly GiveUp: { readonly c: 'alice' | 'bob' | 'carol' };
  };
  readonly variables: 'owner' | 'waiting';
  readonly state: {
    readonly owner: ReadonlySet<'alice' | 'bob' | 'carol'>;
    readonly waiting: ReadonlySet<'alice' | 'bob' | 'carol'>;
  };
}

export interface LockState {
  readonly owner: ReadonlySet<'alice' | 'bob' | 'carol'>;
  readonly waiting: ReadonlySet<'alice' | 'bob' | 'carol'>;
}

export type LockEvent =
  | { readonly type: 'Ask'; readonly c: 'alice' | 'bob' | 'carol' }
  | { readonly type: 'GiveUp'; readonly c: 'alice' | 'bob' | 'carol' }
  | { readonly type: 'Grant'; readonly c: 'alice' | 'bob' | 'carol' }
  | { readonly type: 'Release'; readonly c: 'alice' | 'bob' | 'carol' };
