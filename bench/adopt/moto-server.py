"""moto_server, with the URLs that real queues have. The AWS provider imports no others."""
from moto.server import main
from moto.sqs.models import Queue

Queue.url = lambda self, _: f"https://sqs.{self.region}.amazonaws.com/{self.account_id}/{self.name}"
main()
