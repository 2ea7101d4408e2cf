// Write the action Next of Consensus as a generator. It yields every
// state that can follow s: one for each value while nothing is chosen,
// and none afterwards. A set is an array here.

interface Constants {
  readonly Value: readonly string[];
}

interface State {
  readonly chosen: readonly string[];
}

export function* Next(k: Constants, s: State): Iterable<State> {
  // Your code here.
}
