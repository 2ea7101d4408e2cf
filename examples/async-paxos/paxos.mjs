// Single-decree Paxos. A node's `io` has send(to, message), load() and save(state).

const maxRounds = 2;
const timeoutMs = 500;

export function createAcceptor(io) {
  let state = io.load() ?? { promised: -1 };
  let queue = Promise.resolve();

  async function handle({ type, ballot, value }, from) {
    if (type === 'prepare' && ballot > state.promised) {
      const withPromise = { ...state, promised: ballot };
      await io.save(withPromise);
      state = withPromise;
      io.send(from, { type: 'promise', ballot, vote: state.vote });
    } else if (type === 'accept' && ballot >= state.promised) {
      const withVote = { promised: ballot, vote: { ballot, value } };
      await io.save(withVote);
      state = withVote;
      io.send(from, { type: 'accepted', ballot, value });
    }
  }

  return {
    receive(message, from) {
      // One message at a time, because the state must not change during a write.
      queue = queue.then(() => handle(message, from));
    },
  };
}

export function createProposer(io, { name, proposers, acceptors }) {
  let listener;

  /** Resolves to the replies of a majority, or to undefined after a timeout. */
  function ask(request, replyType) {
    return new Promise((resolve) => {
      const replies = new Map();
      const timer = setTimeout(finish, timeoutMs);
      function finish(result) {
        clearTimeout(timer);
        listener = undefined;
        resolve(result);
      }
      listener = (reply, from) => {
        if (reply.type !== replyType || reply.ballot !== request.ballot) return;
        replies.set(from, reply);
        if (replies.size > acceptors.length / 2) finish([...replies.values()]);
      };
      for (const acceptor of acceptors) io.send(acceptor, request);
    });
  }

  /** Resolves to the chosen value, or to undefined if every round times out. */
  async function propose(ownValue) {
    for (let round = io.load() ?? 0; round < maxRounds; round++) {
      // A ballot must not be used again after a restart.
      await io.save(round + 1);
      const ballot = round * proposers.length + proposers.indexOf(name);
      const promises = await ask({ type: 'prepare', ballot }, 'promise');
      if (promises === undefined) continue;
      let latest = { ballot: -1, value: ownValue };
      for (const { vote } of promises) {
        if (vote !== undefined && vote.ballot > latest.ballot) latest = vote;
      }
      const votes = await ask({ type: 'accept', ballot, value: latest.value }, 'accepted');
      if (votes !== undefined) return latest.value;
    }
    return undefined;
  }

  return { propose, receive: (message, from) => listener?.(message, from) };
}
