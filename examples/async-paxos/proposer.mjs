/** Runs one ballot of Paxos, and returns the chosen value. `network` returns one promise per acceptor. */
export async function propose(network, ballot, ownValue) {
  let latest = { ballot: -1, value: ownValue };
  for (const vote of await majority(network.prepare(ballot))) {
    if (vote !== undefined && vote.ballot > latest.ballot) latest = vote;
  }
  await majority(network.accept(ballot, latest.value));
  return latest.value;
}

/** The replies of the first majority, in order of arrival. Rejects if no majority succeeds. */
function majority(requests) {
  return new Promise((resolve, reject) => {
    const replies = [];
    const collect = async (request) => {
      replies.push(await request);
      if (replies.length > requests.length / 2) resolve([...replies]);
    };
    void Promise.allSettled(requests.map(collect)).then(() => reject(new Error('no majority')));
  });
}
