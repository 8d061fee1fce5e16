"""A client of the key-value services."""

from typing import Any

from node import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, Error, Node


class Store:
    def __init__(self, node: Node, service: str) -> None:
        self._node, self._service = node, service

    async def read(self, key: str, default: Any) -> Any:
        try:
            return (await self._node.call(self._service, {"type": "read", "key": key}))["value"]
        except Error as error:
            if error.code != KEY_DOES_NOT_EXIST:
                raise
            return default

    async def write(self, key: str, value: Any) -> None:
        await self._node.call(self._service, {"type": "write", "key": key, "value": value})

    async def cas(self, key: str, old: Any, new: Any) -> bool:
        """False when the key has another value than `old`. A missing key is created."""
        request = {"type": "cas", "key": key, "from": old, "to": new, "create_if_not_exists": True}
        try:
            await self._node.call(self._service, request)
        except Error as error:
            if error.code != PRECONDITION_FAILED:
                raise
            return False
        return True
