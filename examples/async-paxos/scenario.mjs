function createAcceptor(name, log) {
  let promised = -1;
  let vote;
  return {
    name,
    prepare(ballot) {
      if (ballot <= promised) throw new Error('preempted');
      promised = ballot;
      log('Phase1b', { a: name }, { maxBal: { [name]: ballot } });
      return vote;
    },
    accept(ballot, value) {
      if (ballot < promised) throw new Error('preempted');
      promised = ballot;
      vote = { ballot, value };
      log('Phase2b', { a: name }, { maxVBal: { [name]: ballot } });
    },
  };
}

/** `deliver` resolves when a request arrives, and rejects if it is lost. */
function createNetwork(acceptors, log, deliver) {
  const broadcast = (method, ...args) =>
    acceptors.map(async (acceptor) => {
      await deliver(`${method} at ${acceptor.name}`);
      return acceptor[method](...args);
    });
  return {
    prepare(b) {
      log('Phase1a', { b });
      return broadcast('prepare', b);
    },
    accept(b, v) {
      log('Phase2a', { b, v });
      return broadcast('accept', b, v);
    },
  };
}

/** Two ballots fail and leave one vote each. The requests of a third arrive in any order. */
export const scenario =
  (propose) =>
  async ({ pause, log }) => {
    const acceptors = ['a1', 'a2', 'a3'].map((name) => createAcceptor(name, log));
    const failBallot = (ballot, value, delivered) => {
      const deliver = (request) => delivered.includes(request) || Promise.reject(new Error('lost'));
      return propose(createNetwork(acceptors, log, deliver), ballot, value).catch(() => undefined);
    };
    await failBallot(0, 'v1', ['prepare at a1', 'prepare at a2', 'accept at a1']);
    await failBallot(1, 'v2', ['prepare at a2', 'prepare at a3', 'accept at a2']);
    await propose(createNetwork(acceptors, log, pause), 2, 'v1');
  };
