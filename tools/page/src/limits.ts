/** The state limit of the search for a counterexample. It keeps the memory of a browser tab moderate. */
export const maxSearchStates = 200_000;

/** More ballots than this do not fit side by side. */
export const maxBallotColumns = 6;

/** Valence is computed only for a model with at most this many states. */
export const maxValenceStates = 20_000;

/** Of a longer run, only these first steps and the selected one are mapped to the levels above. */
export const maxExplainedSteps = 1000;

/** The maximum numbers of disabled and enabled steps that are listed for a state. */
export const maxDisabledSteps = 60;
export const maxEnabledSteps = 200;
