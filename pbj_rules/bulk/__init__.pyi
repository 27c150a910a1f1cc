from pbj_rules.bulk.arrow import evaluate_batches as evaluate_batches
from pbj_rules.bulk.arrow import read_cases as read_cases
